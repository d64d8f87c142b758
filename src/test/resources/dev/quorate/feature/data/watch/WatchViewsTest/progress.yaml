progress_notify: 9
