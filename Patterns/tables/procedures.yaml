# Advice of several steps that rules share; a rule names one with `procedure`.
#
# `fix` follows the rule's own fix, and is all that a short report shows, so it has to be safe by itself.
# Each line of a `command` is a whole command, so that it can be copied out of a comment.

# Tests/EndToEnd/repair/sqlite_rescue.py runs these commands on damaged files. The first `sort` of the count lets one
# sqlite3 close the file before the next one reads it.
- name: sqlite-rescue
  fix: >-
    Stop the container, and copy the database file with its -wal and -journal files, which it needs for the newest
    changes. Rescue the rows from that copy. A rescue can lose most rows without an error, so compare its row counts
    with your latest backup before you replace anything.
  steps:
    - do: >-
        Put the copies into an empty folder as old.db, old.db-wal and old.db-journal, as far as these files exist. Add
        the database of your latest backup in the same way as backup.db. Run the next commands in that folder
    - do: >-
        Rescue the rows in two ways. The first usually keeps more, but fails with the sqlite3 of some distributions; the
        one from sqlite.org supports it
      command: |-
        rm -f recovered.db dumped.db
        sqlite3 old.db .recover | sqlite3 recovered.db
        sqlite3 old.db .dump | LC_ALL=C sed '$s/^ROLLBACK;/COMMIT;/' | sqlite3 dumped.db
        sqlite3 dumped.db "pragma user_version = $(sqlite3 -list -noheader old.db 'pragma user_version')"
    - do: >-
        Compare the row counts of each table. A file that is not listed for a table lacks that table. Without a backup,
        assume that rows are missing
      command: |-
        for f in recovered.db dumped.db backup.db; do sqlite3 -list -noheader $f "select printf('select %Q, %Q, count(*) from \"%w\";', name, '$f', name) from sqlite_master where type = 'table'" | sort | sqlite3 -list -noheader $f; done | sort
    - do: >-
        Choose the most complete file. The backup lacks later changes, and a rescue may lack rows of any age, so keep
        this folder
    - do: >-
        Move the damaged database out of the data folder together with its -wal, -shm and -journal files, which would
        damage the new one. Copy the chosen file there under the former name and owner, and start the container
