export const texts = {
  "statistics.period": "Period",
  "statistics.days": "{count} days",
  "statistics.date": "Date",
  "statistics.activeUsers": "Active users",
  "statistics.messages": "Messages",
  "statistics.fileBytes": "File storage",
  "statistics.databaseBytes": "Database size",
  "statistics.inPeriod": "in this period",
  "statistics.now": "now",
  "statistics.table": "Show as a table",
  "statistics.caption": "Usage by day",
  "statistics.incomplete":
    "Some messages have not been counted yet. The numbers update automatically.",
  "statistics.hint":
    "A user is active on a day on which they sign in, are connected or send a message. Days are in UTC.",
} as const;
