from django.db import models
from tinymce.models import HTMLField


class Article(models.Model):
    title = models.CharField(max_length=200)
    body = HTMLField()
    # Other code that writes articles must raise the revision too, which also outdates last_save.
    revision = models.IntegerField(default=1, editable=False)
    last_save = models.JSONField(default=list, editable=False)  # [revision, form, sequence]
