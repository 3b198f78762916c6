"""Users' to-do tasks (要対応). Each app declares its task sources in its `tasks.py` (docs/development.md)."""

from nerima_core.web.tasks.registry import open_rows, register
from nerima_core.web.tasks.sources import Calendar, Drafts, Due, Priority, Task, TaskSource, department_names

__all__ = ["Calendar", "Drafts", "Due", "Priority", "Task", "TaskSource", "department_names", "open_rows", "register"]
