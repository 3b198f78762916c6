"""The pages of the apps below `web`: departments, people, access changes, imports, jobs and notices."""
