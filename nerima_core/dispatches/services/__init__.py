"""The services that write the approval, issue and sending of documents."""
