"""Pages that receive the signed files of offline towns."""
