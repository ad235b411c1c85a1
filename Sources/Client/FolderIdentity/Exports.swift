// This target's API uses these types, so they are re-exported to its importers.
@_exported public import FileAccess
