package io.hadron.kafka.net;

import io.hadron.kafka.api.Route;
import java.util.Objects;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;

/**
 * The contents of one frame.
 *
 * @param bare whether the frame is a token without a header, after SaslHandshake v0
 */
record ParsedFrame(
        RequestHeader header, AbstractRequest request, FieldReader fields, boolean bare) {
    /** Parses a frame that has passed the {@link FrameRules}. Throws {@link RefusedFrame}. */
    static ParsedFrame of(Route<?> route, FieldReader fields) {
        ApiKeys key = route.key();
        short version = fields.buffer().getShort(2);
        if (!route.offers(version)) {
            // Only ApiVersions comes this far. Even the layout of its header is unknown.
            return new ParsedFrame(
                    new RequestHeader(key, (short) 0, "", fields.buffer().getInt(4)),
                    new ApiVersionsRequest(new ApiVersionsRequestData(), (short) 0, version),
                    fields,
                    false);
        }
        try {
            short headerVersion = key.requestHeaderVersion(version);
            RequestHeaderData header = new RequestHeaderData(fields, headerVersion);
            header.setClientId(Objects.requireNonNullElse(header.clientId(), ""));
            AbstractRequest request = AbstractRequest.parseRequest(key, version, fields).request;
            return new ParsedFrame(
                    new RequestHeader(header, headerVersion), request, fields, false);
        } catch (RefusedFrame e) {
            throw e;
        } catch (RuntimeException e) {
            throw new RefusedFrame(
                    key.name + " v" + version + " is malformed, or has too many fields: " + e);
        }
    }

    static ParsedFrame ofBareToken(FieldReader fields) {
        var token =
                new SaslAuthenticateRequestData()
                        .setAuthBytes(fields.readArray(fields.buffer().remaining()));
        return new ParsedFrame(
                new RequestHeader(ApiKeys.SASL_AUTHENTICATE, (short) 0, "", 0),
                new SaslAuthenticateRequest(token, (short) 0),
                fields,
                true);
    }
}
