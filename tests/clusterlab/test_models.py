"""How the apps load their models."""

from django.apps import apps


def test_each_app_loads_all_its_models_through_its_models_module():
    # Django may have cached the relations by the time that ready() runs. A deletion then wouldn't cascade to a later model.
    late = [
        model.__name__
        for model in apps.get_models()
        if model.__module__.startswith("clusterlab.")
        and getattr(model._meta.app_config.models_module, model.__name__, None) is not model
    ]

    assert late == []
