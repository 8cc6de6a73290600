package io.hadron.server.oidc;

import io.hadron.core.model.IssuerSpec;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** The page on which a provider describes itself. */
record Discovery(URI page, Map<String, Object> fields) {
    /** Returns an address of the provider that is as safe as the page itself. */
    URI address(String field) throws NoKeysException {
        if (!(fields.get(field) instanceof String address)) {
            throw new NoKeysException("its discovery page has no " + field, page.toString());
        }
        String problem = IssuerSpec.addressProblem(address);
        if (problem != null) {
            throw new NoKeysException("its " + field + " is refused", problem);
        }
        URI found = URI.create(address);
        if (isHttps(page) && !isHttps(found)) {
            throw new NoKeysException("its discovery page leads away from HTTPS", address);
        }
        return found;
    }

    boolean lists(String field, String value) {
        return fields.get(field) instanceof List<?> values && values.contains(value);
    }

    boolean affirms(String field) {
        return fields.get(field) instanceof Boolean flag && flag;
    }

    private static boolean isHttps(URI address) {
        return "https".equalsIgnoreCase(address.getScheme());
    }
}
