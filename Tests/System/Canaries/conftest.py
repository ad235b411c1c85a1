"""The canaries run the main path of each main feature on loopback, without privileges."""

import page
import pytest


@pytest.fixture
def no_page_errors(loopback):
    yield
    assert [one.errors for one in page.pages if one.errors] == []
