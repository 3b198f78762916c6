"""A visit of the Commission (実地調査・立入検査): a matter with grounds, departments and findings."""
