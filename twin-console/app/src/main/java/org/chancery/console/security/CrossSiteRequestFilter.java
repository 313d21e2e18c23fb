package org.chancery.console.security;

import static org.chancery.console.security.ApiAuthenticationEntryPoint.reject;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.web.FeatureApi;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Protects the API against cross-site request forgery. Rejects cross-site browser requests (Fetch Metadata, Origin)
 * with 403, and non-JSON writes, which browsers send without a preflight, with 415. Public resources may be linked from
 * any site. API clients send neither {@code Origin} nor {@code Sec-Fetch-Site}.
 */
final class CrossSiteRequestFilter extends OncePerRequestFilter {

    private static final Set<String> ALLOWED_FETCH_SITES = Set.of("same-origin", "none");
    private static final Set<String> WRITE_METHODS = Set.of("POST", "PUT", "PATCH");
    private static final String DEPLOYMENT = "/engine-rest/deployment/create";

    /** Has no body, and Camunda's JavaScript client sends no content type for it. */
    private static final Pattern UNLOCK =
            Pattern.compile("/engine-rest(/engine/[a-z0-9]+)?/external-task/[^/]+/unlock");

    /** Public resources that do not depend on the caller, so other sites may link to them. */
    private static final Pattern PUBLIC = Pattern.compile("/api/(ledger/status|receipts/[^/]+(/later)?)");

    private final MessageBundles texts;
    private final List<FeatureApi> apis;

    CrossSiteRequestFilter(MessageBundles texts, List<FeatureApi> apis) {
        this.apis = apis;
        this.texts = texts;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        if (isCrossSite(request) && !isPublicRead(request)) {
            reject(request, response, texts, HttpServletResponse.SC_FORBIDDEN, "foreign");
        } else if (!hasAllowedType(request)) {
            reject(request, response, texts, HttpServletResponse.SC_UNSUPPORTED_MEDIA_TYPE, "json-only");
        } else {
            chain.doFilter(request, response);
        }
    }

    private static boolean isPublicRead(HttpServletRequest request) {
        return "GET".equals(request.getMethod())
                && request.getRequestURI().startsWith(request.getContextPath())
                && PUBLIC.matcher(path(request)).matches();
    }

    private static String path(HttpServletRequest request) {
        return request.getRequestURI().substring(request.getContextPath().length());
    }

    static boolean isCrossSite(HttpServletRequest request) {
        String site = request.getHeader("Sec-Fetch-Site");
        String origin = request.getHeader("Origin");
        return (site != null && !ALLOWED_FETCH_SITES.contains(site))
                || (origin != null && !isSameOrigin(origin, request));
    }

    /** Ignores the scheme, because a proxy may terminate TLS. The proxy must preserve the {@code Host} header. */
    private static boolean isSameOrigin(String origin, HttpServletRequest request) {
        try {
            String authority = new URI(origin).getRawAuthority(); // the origin 'null' has no authority
            return authority != null && authority.equalsIgnoreCase(request.getHeader("Host"));
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** A cross-site DELETE requires a preflight, so one without a body needs no content type. */
    private boolean hasAllowedType(HttpServletRequest request) {
        String contentType = request.getContentType();
        boolean needsType = WRITE_METHODS.contains(request.getMethod())
                || ("DELETE".equals(request.getMethod()) && contentType != null);
        if (!needsType || contentType == null && UNLOCK.matcher(path(request)).matches()) {
            return true;
        }
        try {
            MediaType type = contentType == null ? MediaType.ALL : MediaType.parseMediaType(contentType);
            return type.equalsTypeAndSubtype(MediaType.APPLICATION_JSON)
                    || apis.stream().anyMatch(api -> api.accepts(path(request), type))
                    || (type.equalsTypeAndSubtype(MediaType.MULTIPART_FORM_DATA)
                            && request.getRequestURI().equals(request.getContextPath() + DEPLOYMENT));
        } catch (InvalidMediaTypeException e) {
            return false;
        }
    }
}
