alarms:
- memberID: 17628310501313495538
  alarm: 2
