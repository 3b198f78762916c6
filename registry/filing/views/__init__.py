"""The pages on which a filing of any register is reviewed."""
