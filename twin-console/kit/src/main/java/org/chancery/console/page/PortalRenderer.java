package org.chancery.console.page;

import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.element;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.UserPreferences;
import org.chancery.console.web.ContentSecurityPolicy;
import org.chancery.engine.api.EngineException;
import org.jsoup.nodes.Element;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.ResolvableType;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseCookie;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.stereotype.Component;
import org.springframework.util.MultiValueMap;
import org.springframework.web.util.WebUtils;

/**
 * Renders a portal page with its header and navigation. The parameters {@code language} and {@code text} change the
 * visitor's preferences, which are kept in the same cookies as the console's. Thread-safe.
 */
@Component
public final class PortalRenderer {

    private static final Logger LOG = LoggerFactory.getLogger(PortalRenderer.class);

    /** The content security policy of every page. */
    public static final String POLICY = "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self' data:;"
            + " font-src 'self'; base-uri 'self'; form-action 'self'; frame-ancestors 'none'";

    private static final MediaType HTML = new MediaType(MediaType.TEXT_HTML, StandardCharsets.UTF_8);
    private static final List<String> STYLESHEETS =
            List.of("tokens", "console", "frame", "controls", "lists", "portal", "office");
    private static final List<Preference> PREFERENCES = List.of(
            new Preference("language", UserPreferences.LANGUAGE, Set.of("en", "zh")),
            new Preference("text", UserPreferences.TEXT_SIZE, Set.of("large", "usual")));

    private record Preference(String parameter, String cookie, Set<String> values) {

        Optional<String> requested(HttpServletRequest request) {
            return Optional.ofNullable(request.getParameter(parameter)).filter(values::contains);
        }

        Optional<String> current(HttpServletRequest request) {
            return requested(request).or(() -> readCookie(request, cookie));
        }
    }

    private final MessageBundles messages;
    private final ErrorMessages errors;
    private final LoginTicketDetector tickets;

    PortalRenderer(MessageBundles messages, ErrorMessages errors, LoginTicketDetector tickets) {
        this.messages = messages;
        this.errors = errors;
        this.tickets = tickets;
    }

    /**
     * @param writer adds the content. If it throws an {@link EngineException}, an explanation replaces the content.
     * @param stylesheets further files in {@code META-INF/resources/console}, without the extension
     */
    public ResponseEntity<String> render(HttpServletRequest request, Consumer<HtmlPage> writer, String... stylesheets) {
        Function<String, Optional<String>> parameters = parameters(request);
        HtmlPage page = new HtmlPage(messages, locale(request), parameters);
        HttpStatus status = HttpStatus.OK;
        try {
            writer.accept(page);
        } catch (EngineException error) {
            page = new HtmlPage(messages, page.locale(), parameters);
            status = explain(error, page);
        }
        ResponseEntity.BodyBuilder response = ResponseEntity.status(status)
                .contentType(HTML)
                .cacheControl(CacheControl.noStore())
                .header("Referrer-Policy", "same-origin");
        if (status == HttpStatus.SERVICE_UNAVAILABLE) {
            response.header(HttpHeaders.RETRY_AFTER, "5");
        }
        PREFERENCES.forEach(preference -> preference
                .requested(request)
                .ifPresent(value -> response.header(
                        HttpHeaders.SET_COOKIE,
                        ResponseCookie.from(preference.cookie(), value)
                                .path("/")
                                .maxAge(UserPreferences.YEAR_SECONDS)
                                .sameSite("Lax")
                                .build()
                                .toString())));
        ContentSecurityPolicy.replace(POLICY);
        return response.body("<!doctype html>" + HtmlPage.toHtml(frame(request, page, stylesheets)));
    }

    /** Returns the language that a visitor has chosen, or else their browser's. */
    public static Locale locale(HttpServletRequest request) {
        String browser = request.getHeader(HttpHeaders.ACCEPT_LANGUAGE) == null
                ? "zh"
                : request.getLocale().getLanguage();
        boolean english =
                PREFERENCES.getFirst().current(request).orElse(browser).equals("en");
        return english ? MessageBundles.ENGLISH : MessageBundles.CHINESE;
    }

    /**
     * Returns the query's parameters, or those of a posted form. The container cannot parse the latter, because a filter
     * has already read the body to limit its size.
     */
    public static Function<String, Optional<String>> parameters(HttpServletRequest request) {
        if (!request.getMethod().equals("POST")) {
            return name -> Optional.ofNullable(request.getParameter(name));
        }
        try {
            MultiValueMap<?, ?> form = (MultiValueMap<?, ?>) new FormHttpMessageConverter()
                    .read(
                            ResolvableType.forClassWithGenerics(MultiValueMap.class, String.class, String.class),
                            new ServletServerHttpRequest(request) {
                                @Override
                                public InputStream getBody() throws IOException {
                                    return request.getInputStream();
                                }
                            },
                            null);
            return name ->
                    Optional.ofNullable(form.get(name)).map(List::getFirst).map(Object::toString);
        } catch (IOException | IllegalArgumentException | HttpMessageNotReadableException malformed) {
            return name -> Optional.empty();
        }
    }

    private HttpStatus explain(EngineException error, HtmlPage page) {
        page.back(PortalPaths.HOME, page.t("portal.services"));
        if (error instanceof EngineException.NotFound) {
            page.heading(page.t("portal.not-found")).add(HtmlElements.paragraph(page.t("portal.not-found.text")));
            return HttpStatus.NOT_FOUND;
        }
        page.heading(errors.title(error, page.locale())).add(HtmlElements.paragraph(errors.text(error, page.locale())));
        if (error instanceof EngineException.Failed) {
            LOG.error("A portal page failed", error);
            return HttpStatus.INTERNAL_SERVER_ERROR;
        }
        return error instanceof EngineException.InvalidInput || error instanceof EngineException.NotPermitted
                ? HttpStatus.BAD_REQUEST
                : HttpStatus.SERVICE_UNAVAILABLE;
    }

    private Element frame(HttpServletRequest request, HtmlPage page, String... stylesheets) {
        boolean large = PREFERENCES.getLast().current(request).equals(Optional.of("large"));
        Element html = element("html", "portal")
                .attr("lang", page.locale().toLanguageTag())
                .attr("data-type", large ? "large" : "usual")
                .attr("data-scheme", readCookie(request, UserPreferences.SCHEME).orElse("system"));
        Element head = html.appendElement("head");
        head.appendElement("meta").attr("charset", "utf-8");
        head.appendElement("meta").attr("name", "viewport").attr("content", "width=device-width, initial-scale=1");
        head.appendElement("base").attr("href", request.getContextPath() + "/");
        head.appendElement("title").text(page.title() + " · " + page.t("product.name"));
        head.appendElement("link").attr("rel", "icon").attr("href", "console/mark.svg");
        head.appendElement("link").attr("rel", "stylesheet").attr("href", "assets/typeface/wght.css");
        Stream.concat(STYLESHEETS.stream(), Stream.of(stylesheets))
                .forEach(name ->
                        head.appendElement("link").attr("rel", "stylesheet").attr("href", "console/" + name + ".css"));
        String path = request.getRequestURI().substring(request.getContextPath().length() + 1);
        String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
        return html.appendChild(element(
                "body",
                "",
                anchor(path + query + "#main", page.t("nav.skip")).addClass("skip"),
                header(request, page, path + query, large),
                navigation(page, path),
                element("main", "", page.content().addClass("screen"))
                        .id("main")
                        .attr("tabindex", "-1")));
    }

    private Element header(HttpServletRequest request, HtmlPage page, String url, boolean large) {
        boolean english = page.locale().equals(MessageBundles.ENGLISH);
        Element brand = element(
                        "a",
                        "brand",
                        element("span", "brand-mark"),
                        element("span", "brand-name", page.t("product.name")),
                        element("span", "brand-line", page.t("product.line")))
                .attr("href", PortalPaths.HOME);
        Element controls = element(
                "div",
                "controls",
                anchor(withPreference(url, "language", english ? "zh" : "en"), english ? "中文" : "English")
                        .attr("lang", english ? "zh-CN" : "en"),
                anchor(
                        withPreference(url, "text", large ? "usual" : "large"),
                        page.t(large ? "portal.text.usual" : "portal.text.large")),
                tickets.hasTicket(request)
                        ? anchor("./", page.t("portal.account"))
                        : anchor("login", page.t("login.title")));
        controls.children().addClass("bare");
        return element("header", "masthead", brand, controls);
    }

    private static String withPreference(String url, String name, String value) {
        String others = url.replaceAll("(?<=[?&])(language|text)=[^&]*&?", "").replaceAll("[?&]$", "");
        return others + (others.contains("?") ? "&" : "?") + name + "=" + value;
    }

    private static Element navigation(HtmlPage page, String path) {
        Element navigation = element("nav", "portal-navigation").attr("aria-label", page.t("nav.label"));
        for (String root : PortalPaths.ROOTS) {
            Element item = anchor(root, page.t("portal." + root));
            navigation.appendChild(path.split("/")[0].equals(root) ? item.attr("aria-current", "true") : item);
        }
        return navigation;
    }

    private static Optional<String> readCookie(HttpServletRequest request, String name) {
        return Optional.ofNullable(WebUtils.getCookie(request, name)).map(Cookie::getValue);
    }
}
