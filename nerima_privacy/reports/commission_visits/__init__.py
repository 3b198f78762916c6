"""On-site visits by the Commission (実地調査・立入検査): their legal grounds, departments and findings."""
