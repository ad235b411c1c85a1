from django import forms
from django.contrib import admin

from .models import Article


class GuardedForm(forms.ModelForm):
    def clean(self):  # runs in the transaction that saves
        if stored := Article.objects.select_for_update().filter(pk=self.instance.pk).first():
            base, form, number = (self.data.get(f"byline_{key}", "") for key in ("base", "form", "sequence"))
            run = [form, int(number)] if form.isalnum() and number.isdecimal() and len(number) < 16 else []
            is_same_form = run and stored.last_save[:2] == [stored.revision, form]
            may_store = run[1] > stored.last_save[2] if is_same_form else base == str(stored.revision)
            self.base = str(stored.revision) if may_store else base or "0"
            if not may_store:
                raise forms.ValidationError("This form is outdated. Copy your text, and reopen the article.")
            self.instance.revision = stored.revision + 1
            self.instance.last_save = [self.instance.revision, *run]
        return super().clean()


admin.site.register(Article, form=GuardedForm)
