"""Creating labs, forking them and looking back at their past. None of this needs the lab's host."""
