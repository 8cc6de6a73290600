package io.hadron.client.admin;

/**
 * The name of a schema object.
 *
 * @param kind Namespace, Stream, Group, Pipeline, Schedule, Connector, Job, Account, Plugin, Link,
 *     Role or Issuer
 * @param namespace empty for namespaces, links, roles and issuers
 * @param name name of the object
 */
public record ObjectRef(String kind, String namespace, String name) {
    @Override
    public String toString() {
        return kind + "/" + (namespace.isEmpty() ? "" : namespace + "/") + name;
    }
}
