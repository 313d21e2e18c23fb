package org.chancery.engine.rest;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.io.ByteArrayInputStream;
import java.lang.annotation.Annotation;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.operaton.bpm.engine.rest.exception.RestException;
import org.operaton.bpm.engine.rest.mapper.MultipartFormData;
import org.operaton.bpm.engine.rest.mapper.MultipartPayloadProvider;

/**
 * Allows only files and documented fields in a deployment request. In particular, it rejects an activation time, which
 * would activate the model later than its record states.
 */
final class DeploymentUploadValidator {

    /** {@code tenant-id} is rejected later, by the deployment guard. */
    private static final Set<String> DOCUMENTED = Set.of(
            "deployment-name", "deployment-source", "enable-duplicate-filtering", "deploy-changed-only", "tenant-id");

    private static final String ACTIVATION = "deployment-activation-time";

    private DeploymentUploadValidator() {}

    /**
     * @param body the request body, parsed in the same way as by Operaton's resource
     * @throws NotPermitted with the name of a part that is not allowed
     * @throws RestRequestBody.InvalidBodyException if the body is not a multipart form
     */
    static void validate(HttpServletRequest request, byte[] body) throws RestRequestBody.InvalidBodyException {
        MultipartFormData form = read(request, body);
        form.getPartNames().stream()
                .sorted()
                .filter(name -> !isAllowed(form.getNamedPart(name)))
                .findFirst()
                .ifPresent(name -> {
                    String abbreviated = name.length() <= 64 ? name : name.substring(0, 64) + "…";
                    throw new NotPermitted("rest.deployment-part", Map.of("part", abbreviated));
                });
    }

    private static boolean isAllowed(MultipartFormData.FormPart part) {
        boolean file = part.getFileName() != null;
        String name = part.getFieldName();
        return DOCUMENTED.contains(name) ? !file : file && !ACTIVATION.equals(name);
    }

    private static MultipartFormData read(HttpServletRequest request, byte[] body)
            throws RestRequestBody.InvalidBodyException {
        String type = Optional.ofNullable(request.getContentType()).orElse("");
        if (!type.toLowerCase(Locale.ROOT).startsWith("multipart/form-data")) {
            throw RestRequestBody.invalid(415, "rest.not-multipart");
        }
        MultivaluedMap<String, String> headers = new MultivaluedHashMap<>(Map.of("content-type", type));
        try {
            return new MultipartPayloadProvider()
                    .readFrom(
                            MultipartFormData.class,
                            MultipartFormData.class,
                            new Annotation[0],
                            null,
                            headers,
                            new ByteArrayInputStream(body));
        } catch (RestException e) {
            throw RestRequestBody.invalid(400, "rest.not-multipart");
        }
    }
}
