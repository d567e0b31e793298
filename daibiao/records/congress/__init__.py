"""Sessions and presidium meetings, with their agendas, attendance and votes."""
