"""Laws for what the picture and its caption say, checked on random visits."""
