"""Migration operations that run many operations as one, for speed."""

from typing import Any

from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.migrations import AlterField
from django.db.migrations.operations.base import Operation
from django.db.migrations.state import ProjectState


class _GroupedOperations(Operation):
    """A group of migration operations that update the project state with the models rendered only once."""

    serialization_expand_args = ["operations"]

    def __init__(self, operations: list[Operation]) -> None:
        self.operations = operations

    def deconstruct(self) -> tuple[str, list[Any], dict[str, Any]]:
        return self.__class__.__qualname__, [], {"operations": self.operations}

    def state_forwards(self, app_label: str, state: ProjectState) -> None:
        vars(state).pop("apps", None)  # Django renders them again on demand
        for operation in self.operations:
            self._change_state(operation, app_label, state)

    def _change_state(self, operation: Operation, app_label: str, state: ProjectState) -> None:
        operation.state_forwards(app_label, state)


class CreateModels(_GroupedOperations):
    """A migration operation that creates an app's initial tables, rendering the models only once.

    Django re-renders every model related to a new one, which here is nearly all of them. Creating the tables one by one
    would take minutes.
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


class Relabel(_GroupedOperations):
    """A migration operation that groups changes which do not affect the database.

    These are changes to labels, help texts, choice labels and constraint messages. Separately, each would re-render all
    related models, and hundreds of them add minutes to an upgrade. tests/common/test_migrating.py checks that the group
    contains nothing else.
    """

    def _change_state(self, operation: Operation, app_label: str, state: ProjectState) -> None:
        if isinstance(operation, AlterField) and operation.preserve_default and not operation.field.is_relation:
            # Django would search all models for references to the field, only to decide which to render again.
            state.models[app_label, operation.model_name_lower].fields[operation.name] = operation.field
        else:
            super()._change_state(operation, app_label, state)

    def database_forwards(self, *args: Any) -> None:
        """Do nothing, because labels are not stored in the database."""

    def database_backwards(self, *args: Any) -> None:
        """Do nothing, because labels are not stored in the database."""

    def describe(self) -> str:
        return f"Change {len(self.operations)} labels"
