"""Controls LibreOffice."""
