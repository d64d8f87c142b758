ID: 291
expired: true
