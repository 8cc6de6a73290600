package io.hadron.core.fields;

import static io.hadron.core.fields.ValueType.FLAG;
import static io.hadron.core.fields.ValueType.TEXT;
import static io.hadron.core.fields.ValueType.text;

import io.hadron.core.machine.Digest;
import io.hadron.core.model.AccessText;
import io.hadron.core.model.IssuerSpec;
import io.hadron.core.model.IssuerSpec.RoleMapping;
import io.hadron.core.model.ObjectRef;
import java.util.List;
import java.util.Optional;

/** The definition of an Issuer. */
public final class IssuerFields {
    private static final ValueType<String> LINE = text(AccessText::line);
    private static final ValueType<String> KEY_SET =
            TEXT.shaped(
                    new ValueShape.Either(
                            ValueShape.TEXT,
                            new ValueShape.Mapping(List.of(), new ValueShape.Anything())));

    private static final FieldTable<RoleMapping> MAPPING = new FieldTable<>();
    public static final Field<String> CLAIM =
            MAPPING.sparse("claim", LINE, RoleMapping::claim, "")
                    .keepsPlaceInPlans()
                    .doc("A claim of the token. Without it every subject gets the role.");
    public static final Field<String> VALUE =
            MAPPING.sparse("value", LINE, RoleMapping::value, "")
                    .keepsPlaceInPlans()
                    .doc("The value that the claim must have.");
    public static final Field<String> ROLE =
            MAPPING.required("role", text(AccessText::name), RoleMapping::role)
                    .doc("The role that these subjects get.");

    static final FieldTable<IssuerSpec> SPEC = new FieldTable<>();
    public static final Field<String> ISSUER =
            SPEC.required("issuer", text(IssuerSpec::checkAddress), IssuerSpec::issuer)
                    .doc("The exact iss of the tokens, such as https://id.example.org.");
    public static final Field<String> AUDIENCE =
            SPEC.required("audience", LINE, IssuerSpec::audience)
                    .doc("Must be in the aud of a token.");
    public static final Field.Items ROLES =
            SPEC.items("roles", MAPPING, IssuerSpec::roles).doc("The roles of the subjects.");
    public static final Field<String> KEYS =
            SPEC.sparse("keys", KEY_SET, IssuerSpec::keys, "")
                    .keepsPlaceInPlans()
                    .doc("The key set (JWKS), or its URL. By default it is found by discovery.");
    public static final Field<String> AUTHORITIES =
            SPEC.sparse("authorities", TEXT, IssuerSpec::authorities, "")
                    .plannedAs(IssuerFields::checksum)
                    .doc("The certificates to trust, as PEM text. By default those of the JVM.");
    public static final Field<Boolean> LOGIN =
            SPEC.defaulted("login", FLAG, IssuerSpec::login, false)
                    .doc("Lets the subjects start sessions.");

    private IssuerFields() {}

    static Optional<IssuerSpec> read(FieldSource spec, ObjectRef self) {
        Optional<String> issuer = spec.find(ISSUER);
        Optional<String> audience = spec.find(AUDIENCE);
        List<RoleMapping> roles = spec.items(ROLES, IssuerFields::mapping);
        String keys = spec.keySet(KEYS).orElse("");
        String authorities = spec.certificates(AUTHORITIES).orElse("");
        boolean login = spec.get(LOGIN);
        return issuer.flatMap(url ->
                audience.map(name -> new IssuerSpec(url, name, roles, keys, authorities, login)));
    }

    private static Optional<RoleMapping> mapping(FieldSource fields) {
        // Half of a condition must not give the role to everybody.
        if (fields.has(CLAIM) || fields.has(VALUE)) {
            fields.require(CLAIM);
            fields.require(VALUE);
        }
        String claim = fields.get(CLAIM);
        String value = fields.get(VALUE);
        return fields.find(ROLE)
                .filter(_ -> !fields.isWrong(CLAIM) && !fields.isWrong(VALUE))
                .map(role -> new RoleMapping(claim, value, role));
    }

    private static String checksum(IssuerSpec spec) {
        return "certificates with checksum " + Long.toHexString(Digest.of(spec.authorities()));
    }
}
