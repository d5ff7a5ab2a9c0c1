"""The actions and expectations that tasks add to the scenario language."""
