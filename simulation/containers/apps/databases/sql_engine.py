"""SQL engine: runs scripts on a server's data, with the errors and listings of its dialect."""

import operator
import re
from collections.abc import Callable
from decimal import Decimal

import msgspec

from simulation.containers.apps.databases import wire
from simulation.containers.apps.databases.sql_parser import (
    BOOLEANS,
    DECIMALS,
    INTEGERS,
    Column,
    Statement,
    StatementSource,
    Term,
    Unsupported,
    parse,
    split_script,
)
from simulation.containers.apps.databases.wire import Result, Row, Value
from simulation.containers.apps.limits import (
    DATABASE_CHARACTERS_MAX,
    QUERY_CHARACTERS_MAX,
    RESULT_CHARACTERS_MAX,
    TABLE_ROWS_MAX,
)
from simulation.kernel.budget import charge
from simulation.kernel.records import Record, State

NUMBER = re.compile(r"-?[0-9]{1,18}(\.[0-9]{1,18})?")
COMPARISONS = {
    "=": operator.eq, "!=": operator.ne, "<>": operator.ne,
    "<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge,
}  # fmt: skip
CATALOGS = ("information_schema", "mysql", "performance_schema", "sys", "template0", "template1")
"""Built-in databases, whose contents aren't simulated."""


class Table(State, forbid_unknown_fields=True):
    """A table and its rows."""

    columns: tuple[Column, ...]
    rows: list[Row] = []
    last_id: int = 0


class ServerData(State, omit_defaults=True, forbid_unknown_fields=True):
    """The contents of a server's data directory."""

    superuser: str
    passwords: dict[str, str]
    databases: dict[str, dict[str, Table]]
    is_trusting: bool = False
    """Whether the server accepts any password."""
    home: str = ""
    """The only database that ordinary users may use, if they are restricted."""
    is_partial: bool = False
    """Whether ClusterLab skipped part of an initialization script, which may have created anything."""


class Dialect(Record):
    """The behavior that differs between PostgreSQL and MySQL."""

    is_mysql: bool
    errors: dict[str, str]
    list_databases: Callable[[Session], Result]
    list_tables: Callable[[Session], Result]


class SqlError(Exception):
    """A statement failed. The argument is the server's error."""


class OverLimit(Exception):
    """The data or the results would exceed ClusterLab's limits."""


def encode(data: ServerData) -> str:
    """Return the content of a server's data file."""
    text = msgspec.json.encode(data).decode()
    charge(len(text) // 16)
    return text


def decode(text: str) -> ServerData | None:
    """Return the data in a data file, or None if the file is damaged."""
    charge(len(text) // 16)
    try:
        data = msgspec.json.decode(text, type=ServerData)
    except msgspec.DecodeError:
        return None
    tables = [table for each in data.databases.values() for table in each.values()]
    is_intact = all(len(row) == len(table.columns) for table in tables for row in table.rows)
    return data if is_intact else None


class Session:
    """One client's connection. Its statements change `data`."""

    def __init__(
        self, dialect: Dialect, data: ServerData, user: str, database: str, now: str
    ) -> None:
        self.dialect, self.data, self.user, self.database = dialect, data, user, database
        self.now = now
        self.result_size = 0

    def run(self, script: str, on_error: str) -> list[Result]:
        """Run a script. A statement that isn't simulated ends it, because later ones may depend on it."""
        if len(script) > QUERY_CHARACTERS_MAX:
            return [Result(is_over_limit=True)]
        results: list[Result] = []
        snapshot = encode(self.data)
        for source in split_script(script):
            result = self.run_statement(source)
            results.append(result)
            if not result.is_ok and not (result.error and on_error == wire.CONTINUE):
                if on_error == wire.ROLL_BACK:
                    self.data = decode(snapshot) or self.data
                break
        return results

    def run_statement(self, source: StatementSource) -> Result:
        """Run one statement. If it fails, the data stays as it was."""
        snapshot = encode(self.data)
        try:
            statement = parse(source, self.dialect.is_mysql)
            result = ACTIONS[statement.action](self, statement)
            if len(encode(self.data)) > max(DATABASE_CHARACTERS_MAX, len(snapshot)):
                raise OverLimit
            return result
        except SqlError as error:
            result = Result(error=str(error), line=source.line)
        except Unsupported:
            result = Result(unsupported=source.summary)
        except OverLimit:
            result = Result(is_over_limit=True)
        self.data = decode(snapshot) or self.data
        return result

    def error(self, key: str, **params: object) -> Exception:
        """Return the dialect's error, or Unsupported if the lab can't be sure of it."""
        if self.data.is_partial and key.startswith("no "):
            return Unsupported()
        values = {"user": self.user, "database": self.database, **params}
        return SqlError(self.dialect.errors[key].format_map(values))

    def may_use(self, database: str) -> bool:
        """Return whether the user has access to a database."""
        is_restricted = self.dialect.is_mysql and self.user != self.data.superuser
        allowed_databases = (self.data.home, "information_schema", "performance_schema")
        return not is_restricted or self.data.is_partial or database in allowed_databases

    def tables(self, database: str = "") -> dict[str, Table]:
        """Return the tables of a database, by default the current one."""
        database = database or self.database
        if not database:
            raise self.error("none selected")
        if database in CATALOGS:
            raise Unsupported
        self._check_access(database)
        if database not in self.data.databases:
            raise self.error("no database", database=database)
        return self.data.databases[database]

    def _check_access(self, database: str) -> None:
        if not self.may_use(database):
            raise self.error("denied", database=database)

    def _table(self, statement: Statement) -> Table:
        table = self.tables(statement.database).get(statement.name)
        if table is not None:
            charge(len(table.rows) * (4 + 2 * len(statement.where) + len(statement.terms)))
            return table
        if statement.name.startswith("pg_"):
            raise Unsupported
        database = statement.database or self.database
        raise self.error("no table", table=statement.name, database=database)

    def _column_index(self, table: Table, name: Value, clause: str = "field list") -> int:
        charge(len(table.columns))
        fold = str.lower if self.dialect.is_mysql else str
        for index, column in enumerate(table.columns):
            if fold(column.name) == fold(name or ""):
                return index
        if (name or "").lower().startswith(("current_", "session_")):
            raise Unsupported
        raise self.error("no column", column=name, clause=clause)

    def _comparison_key(self, column: Column, value: Value) -> Decimal | str:
        """Return a value's comparison key. MySQL's default collation ignores case."""
        text = value or ""
        if column.type not in (*INTEGERS, *DECIMALS):
            return text.lower() if self.dialect.is_mysql else text
        if not NUMBER.fullmatch(text):
            raise Unsupported
        return Decimal(text)

    def _matching_rows(self, table: Table, statement: Statement) -> list[Row]:
        rows = table.rows
        for condition in statement.where:
            index = self._column_index(table, condition.column, "where clause")
            column, compare = table.columns[index], COMPARISONS[condition.operator]
            operand = self._comparison_key(column, condition.value)
            rows = [
                row
                for row in rows
                if row[index] is not None
                and compare(self._comparison_key(column, row[index]), operand)
            ]
        return rows

    def _constant(self, term: Term) -> Value:
        if term.kind not in ("text", "number", "null", "now"):
            raise Unsupported
        return self.now if term.kind == "now" else term.value

    def _heading(self, term: Term) -> str:
        if term.alias or term.kind == "column":
            return term.alias or term.value or ""
        if self.dialect.is_mysql:
            if term.kind == "count":
                return "count(*)"
            return "now()" if term.kind == "now" else term.value or "NULL"
        return term.kind if term.kind in ("count", "now") else "?column?"

    def _project(self, table: Table, rows: list[Row], selected: tuple[Term, ...]) -> Result:
        """Return the columns that a SELECT lists, for the matching rows. COUNT only works on its own."""
        all_columns = [Term("column", column.name) for column in table.columns]
        charge(len(selected) * len(all_columns))
        terms = [
            expanded_term
            for each in selected
            for expanded_term in (all_columns if each.kind == "*" else [each])
        ]
        if not terms:
            raise Unsupported
        if any(term.kind == "count" for term in terms):
            if len(terms) > 1:
                raise Unsupported
            return Result("", (self._heading(terms[0]),), (True,), [[str(len(rows))]])
        numeric, values = [], []
        for term in terms:
            index = self._column_index(table, term.value) if term.kind == "column" else None
            kind = term.kind if index is None else table.columns[index].type
            numeric.append(kind in ("number", *INTEGERS, *DECIMALS))
            values.append([self._constant(term) if index is None else row[index] for row in rows])
            # Clients pad every cell to the width of its column.
            width = max(len(each or "") for each in (self._heading(term), *values[-1]))
            self.result_size += (width + 3) * (len(rows) + 2)
            if self.result_size > RESULT_CHARACTERS_MAX:
                raise OverLimit
        headings = tuple(map(self._heading, terms))
        return Result("", headings, tuple(numeric), [*map(list, zip(*values, strict=True))])

    def _select(self, statement: Statement) -> Result:
        if not statement.name and any(term.kind == "column" for term in statement.terms):
            raise Unsupported
        table = self._table(statement) if statement.name else Table((), [[]])
        rows = self._matching_rows(table, statement)
        if statement.order_by:
            if any(term.alias == statement.order_by for term in statement.terms):
                raise Unsupported
            index = self._column_index(table, statement.order_by, "order clause")
            nulls = [row for row in rows if row[index] is None]
            rows = [row for row in rows if row[index] is not None]
            rows.sort(key=lambda row: self._comparison_key(table.columns[index], row[index]))
            rows = nulls + rows if self.dialect.is_mysql else rows + nulls
        rows = rows[::-1] if statement.is_descending else rows
        if any(term.kind == "count" for term in statement.terms):
            return self._project(table, rows, statement.terms)
        return self._project(table, rows[: statement.limit], statement.terms)

    def _insert(self, statement: Statement) -> Result:
        table = self._table(statement)
        named_indexes = [self._column_index(table, name) for name in statement.columns]
        indexes = named_indexes or range(len(table.columns))
        for terms in statement.rows:
            if len(terms) > len(indexes):
                raise self.error("too many values")
            if len(terms) < len(indexes) and (named_indexes or self.dialect.is_mysql):
                raise self.error("too few values")
            if len(table.rows) >= TABLE_ROWS_MAX:
                raise OverLimit
            values = dict(zip(indexes, terms, strict=False))
            cells = range(len(table.columns))
            table.rows.append([self._cell(statement.name, table, i, values.get(i)) for i in cells])
        count = len(statement.rows)
        new_rows = table.rows[-count:]
        result = self._project(table, new_rows, statement.terms) if statement.terms else Result()
        return msgspec.structs.replace(result, tag=f"INSERT 0 {count}")

    def _cell(self, name: str, table: Table, index: int, term: Term | None) -> Value:
        """Return the value to store in a new row, after checking the column's constraints."""
        column = table.columns[index]
        charge(4 + 3 * len(table.rows) * bool(column.key))
        if term is None or term.kind == "default":
            term = column.default
        if term is not None and term.kind == "column":
            raise self.error("no column", column=term.value, clause="field list")
        value = None if term is None else self._constant(term)
        if column.is_serial and value is None and (term is None or self.dialect.is_mysql):
            table.last_id += 1
            value = str(table.last_id)
        error_params = {"table": name, "column": column.name, "value": value}
        if value is None:
            if column.is_required:
                raise self.error("missing value" if term is None else "null value", **error_params)
            return None
        if column.type in INTEGERS and not NUMBER.fullmatch(value):
            raise self.error("not an integer", **error_params)
        is_fractional = column.type in INTEGERS and "." in value
        if is_fractional or (column.type in BOOLEANS and value not in ("t", "f", "0", "1")):
            raise Unsupported
        key = self._comparison_key(column, value)
        if column.is_serial and self.dialect.is_mysql and column.type in INTEGERS:
            table.last_id = max(table.last_id, int(value))
        existing_values = (row[index] for row in table.rows if row[index] is not None)
        if column.key and any(
            self._comparison_key(column, each) == key for each in existing_values
        ):
            raise self.error(f"duplicate {column.key}", **error_params)
        return value

    def _delete(self, statement: Statement) -> Result:
        table = self._table(statement)
        deleted_rows = {tuple(row) for row in self._matching_rows(table, statement)}
        count = len(table.rows)
        table.rows = [row for row in table.rows if tuple(row) not in deleted_rows]
        return Result(f"DELETE {count - len(table.rows)}")

    def _create_table(self, statement: Statement) -> Result:
        tables = self.tables(statement.database)
        if statement.name in tables and not statement.is_optional:
            raise self.error("table exists", table=statement.name)
        tables.setdefault(statement.name, Table(statement.definitions))
        return Result("CREATE TABLE")

    def _drop_table(self, statement: Statement) -> Result:
        dropped_table = self.tables(statement.database).pop(statement.name, None)
        if dropped_table is None and not statement.is_optional:
            database = statement.database or self.database
            raise self.error("no table to drop", table=statement.name, database=database)
        return Result("DROP TABLE")

    def _create_database(self, statement: Statement) -> Result:
        self._check_access(statement.name)
        if statement.name in self.data.databases and not statement.is_optional:
            raise self.error("database exists", database=statement.name)
        self.data.databases.setdefault(statement.name, {})
        return Result("CREATE DATABASE")

    def _drop_database(self, statement: Statement) -> Result:
        if statement.name in CATALOGS:
            raise Unsupported
        self._check_access(statement.name)
        if statement.name == self.database and not self.dialect.is_mysql:
            raise self.error("database in use")
        if self.data.databases.pop(statement.name, None) is None and not statement.is_optional:
            raise self.error("no database to drop", database=statement.name)
        return Result("DROP DATABASE")

    def _use(self, statement: Statement) -> Result:
        if statement.name not in CATALOGS:
            self.tables(statement.name)
        self.database = statement.name
        return Result(f'You are now connected to database "{self.database}" as user "{self.user}".')

    def _alter_user(self, statement: Statement) -> Result:
        if self.user not in (self.data.superuser, statement.name):
            raise Unsupported
        if statement.name not in self.data.passwords:
            raise self.error("no user", user=statement.name)
        self.data.passwords[statement.name] = statement.password
        return Result("ALTER ROLE")


ACTIONS: dict[str, Callable[[Session, Statement], Result]] = {
    "alter user": Session._alter_user,
    "create database": Session._create_database,
    "create table": Session._create_table,
    "delete": Session._delete,
    "drop database": Session._drop_database,
    "drop table": Session._drop_table,
    "insert": Session._insert,
    "select": Session._select,
    "show databases": lambda session, statement: session.dialect.list_databases(session),
    "show tables": lambda session, statement: session.dialect.list_tables(session),
    "use": Session._use,
}
