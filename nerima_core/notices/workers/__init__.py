"""The processes of `db_worker`. `queues` says which work goes where, and `keeper` keeps a process alive."""
