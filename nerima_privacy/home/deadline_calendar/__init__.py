"""期限の暦: everything that is due to a day, from all registers, each as far as the person sees it."""
