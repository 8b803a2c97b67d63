"""What happens during a class: its labs, bookmarks, polls and recording."""
