-- Wakes the connector at each commit. Commits that notify take turns, so each needs a disk sync of its own.
CREATE FUNCTION ${function}() RETURNS trigger LANGUAGE plpgsql AS
    'BEGIN PERFORM pg_notify(''${channel}'', ''''); RETURN NULL; END';
CREATE TRIGGER ${notify} AFTER INSERT ON ${table} FOR EACH STATEMENT EXECUTE FUNCTION ${function}();
