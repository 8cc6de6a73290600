CREATE TABLE ${table} (
    id           bigint NOT NULL AUTO_INCREMENT PRIMARY KEY,
    `key`        varchar(255),       -- rows with the same key keep their order
    type         varchar(255),       -- the type of the CloudEvent; null = a plain record
    data         longtext,           -- may also be json or longblob
    stream       varchar(255),       -- null = the stream of the settings
    created_at   timestamp(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3),
    published_at timestamp(3) NULL,  -- only used with after: mark
    error        text,               -- why the row was refused; set it to null to try again
    KEY waiting (published_at, id)
) ENGINE = InnoDB DEFAULT CHARSET = utf8mb4;

-- Write the event in the same transaction as the data, and after it: the lock on the data orders the ids of a key.
--   BEGIN;
--   UPDATE orders SET state = 'paid' WHERE id = 7;
--   INSERT INTO ${table} (`key`, type, data) VALUES ('order-7', 'order.paid', '{"id": 7}');
--   COMMIT;
