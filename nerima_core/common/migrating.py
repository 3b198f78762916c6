"""マイグレーション: many operations at one go."""

from typing import Any

from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.migrations.operations.base import Operation
from django.db.migrations.state import ProjectState


class _Together(Operation):
    """Operations that change the state with one drawing of the models for all."""

    serialization_expand_args = ["operations"]

    def __init__(self, operations: list[Operation]) -> None:
        self.operations = operations

    def deconstruct(self) -> tuple[str, list[Any], dict[str, Any]]:
        return self.__class__.__qualname__, [], {"operations": self.operations}

    def state_forwards(self, app_label: str, state: ProjectState) -> None:
        vars(state).pop("apps", None)  # drawn again when an operation needs them
        for operation in self.operations:
            operation.state_forwards(app_label, state)


class CreateModels(_Together):
    """The first tables of an app.

    Django draws every model anew that a new one is tied to, which here is nearly all of them: made one by one, the
    tables of the project take minutes. Here the models are drawn once for all.
    """

    def database_forwards(
        self,
        app_label: str,
        schema_editor: BaseDatabaseSchemaEditor,
        from_state: ProjectState,
        to_state: ProjectState,
    ) -> None:
        for operation in self.operations:
            operation.database_forwards(app_label, schema_editor, from_state, to_state)

    def database_backwards(
        self,
        app_label: str,
        schema_editor: BaseDatabaseSchemaEditor,
        from_state: ProjectState,
        to_state: ProjectState,
    ) -> None:
        for operation in reversed(self.operations):
            operation.database_backwards(app_label, schema_editor, from_state, to_state)

    def describe(self) -> str:
        return f"Create {len(self.operations)} models"


class Relabel(_Together):
    """Changes of labels, help texts, choices' words and constraints' messages, none of which the database knows.

    One by one, each would render all related models again: hundreds of them make an upgrade minutes longer.
    tests/common/test_migrating.py checks that nothing else is among them.
    """

    def database_forwards(self, *args: Any) -> None:
        """Nothing."""

    def database_backwards(self, *args: Any) -> None:
        """Nothing."""

    def describe(self) -> str:
        return f"Change {len(self.operations)} labels"
