"""The processes of `db_worker`. `queues` names the task queues, and `supervisor` keeps a worker process alive."""
