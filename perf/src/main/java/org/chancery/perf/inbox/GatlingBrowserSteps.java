package org.chancery.perf.inbox;

import static io.gatling.javaapi.core.CoreDsl.StringBody;
import static io.gatling.javaapi.core.CoreDsl.asLongAs;
import static io.gatling.javaapi.core.CoreDsl.bodyString;
import static io.gatling.javaapi.core.CoreDsl.doIf;
import static io.gatling.javaapi.core.CoreDsl.exec;
import static io.gatling.javaapi.core.CoreDsl.jsonPath;
import static io.gatling.javaapi.core.CoreDsl.pause;
import static io.gatling.javaapi.core.CoreDsl.regex;
import static io.gatling.javaapi.core.CoreDsl.responseTimeInMillis;
import static io.gatling.javaapi.http.HttpDsl.currentLocation;
import static io.gatling.javaapi.http.HttpDsl.currentLocationRegex;
import static io.gatling.javaapi.http.HttpDsl.http;

import io.gatling.javaapi.core.ChainBuilder;
import io.gatling.javaapi.core.Session;
import io.gatling.javaapi.http.HttpRequestActionBuilder;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Gatling steps that imitate a browser with cached scripts and styles. A page stays open until the next is loaded, so
 * the node keeps updating it. Pushed changes arrive with the next response.
 */
final class GatlingBrowserSteps {

    /** The session attribute with the total milliseconds of all requests of the last page load or action. */
    static final String ELAPSED = "elapsed";

    private static final String PAGE = "page";
    private static final int BODY_NODE = 1;
    private static final int MAX_ATTEMPTS = 30;

    private GatlingBrowserSteps() {}

    /** Logs in with retries, because a node limits concurrent password checks. */
    static ChainBuilder logIn(Function<Session, String> user) {
        return exec(session -> session.set("user", user.apply(session)).set(ELAPSED, 0))
                .doWhile(session -> session.getString("landed").endsWith("/login?busy"))
                .on(
                        timed(http("log-in page")
                                .get("/login")
                                .check(regex("name=\"_csrf\" content=\"([^\"]+)")
                                        .saveAs("csrf"))),
                        timed(http("log-in")
                                .post("/login")
                                .formParam("username", "#{user}")
                                .formParam("password", ClerkAccounts.PASSWORD)
                                .formParam("_csrf", "#{csrf}")
                                .check(
                                        currentLocationRegex("/login(?!\\?busy)")
                                                .notExists(),
                                        currentLocation().saveAs("landed"))));
    }

    /**
     * Loads an inbox URL from scratch, which costs more than following a link.
     *
     * @param check throws if the page is wrong
     */
    static ChainBuilder load(String name, Function<Session, String> query, BiConsumer<UidlResponse, Session> check) {
        Function<Session, String> navigation =
                session -> event(BODY_NODE, "ui-navigate", """
                "route":"inbox","query":"%s","appShellTitle":"","historyState":null,"trigger":""\
                """.formatted(query.apply(session)));
        return exec(
                unload(),
                exec(session -> session.set(ELAPSED, 0)),
                timed(http("address").get(session -> "/inbox?" + query.apply(session))),
                timed(http("new page")
                        .get("/?v-r=init&location=inbox")
                        .queryParam("query", query::apply)
                        .check(
                                jsonPath("$.appConfig['v-uiId']").saveAs("ui"),
                                jsonPath("$.appConfig.uidl['Vaadin-Security-Key']")
                                        .saveAs("key"),
                                jsonPath("$.appConfig.uidl.syncId").saveAs("syncId"),
                                jsonPath("$.appConfig.uidl.clientId").saveAs("clientId"))),
                send(name, navigation, check));
    }

    static ChainBuilder unload() {
        return doIf(session -> session.contains("ui"))
                .then(
                        exec(post("page left", session -> "\"rpc\":[],\"UNLOAD\":true")),
                        exec(session -> session.remove("ui")));
    }

    /** Clicks an element from the last response. */
    static ChainBuilder click(String name, String id, BiConsumer<UidlResponse, Session> check) {
        return sendWithRetry(name, session -> event(lastResponse(session).requireNode("id", id), "click", ""), check);
    }

    /** Submits the form from the last response, unchanged. */
    static ChainBuilder submit(String name, BiConsumer<UidlResponse, Session> check) {
        String detail = """
                "event.detail":"{'values':{},'problems':[],'idempotencyKey':'%s',\
                'purpose':'','emptyRows':[],'hasFiles':false}"\
                """.replace("'", "\\\"");
        return sendWithRetry(
                name,
                session -> event(
                        lastResponse(session).requireNode("tag", "chancery-form"),
                        "form-submit",
                        detail.formatted(UUID.randomUUID())),
                check);
    }

    /** Sends an event, retrying after a second if the console asks for it. The time includes all attempts and waits. */
    private static ChainBuilder sendWithRetry(
            String name, Function<Session, String> event, BiConsumer<UidlResponse, Session> check) {
        BiPredicate<UidlResponse, Session> shouldRetry =
                (page, session) -> page.isRetryRequested() && session.getInt("attempt") < MAX_ATTEMPTS;
        ChainBuilder attempt = exec(
                exec(session -> session.set("attempt", session.getInt("attempt") + 1)),
                send(name, session -> session.getString("event"), (page, session) -> {
                    if (!shouldRetry.test(page, session)) {
                        check.accept(page, session);
                    }
                }));
        return exec(
                exec(session -> session.set(ELAPSED, 0).set("attempt", 0).set("event", event.apply(session))),
                attempt,
                asLongAs(session -> shouldRetry.test(lastResponse(session), session), false)
                        .on(pause(1), exec(session -> session.set(ELAPSED, session.getInt(ELAPSED) + 1_000)), attempt));
    }

    private static ChainBuilder send(
            String name, Function<Session, String> event, BiConsumer<UidlResponse, Session> check) {
        HttpRequestActionBuilder request = post(name, event)
                .check(bodyString()
                        .transformWithSession((body, session) -> {
                            UidlResponse page = new UidlResponse(body);
                            check.accept(page, session);
                            return page;
                        })
                        .saveAs(PAGE));
        return timed(request)
                .exec(session -> session.set("syncId", lastResponse(session).counter("syncId"))
                        .set("clientId", lastResponse(session).counter("clientId")));
    }

    private static HttpRequestActionBuilder post(String name, Function<Session, String> members) {
        return http(name)
                .post("/?v-r=uidl&v-uiId=#{ui}")
                .header("Content-Type", "application/json; charset=UTF-8")
                .body(StringBody(session -> "{\"csrfToken\":\"%s\",\"syncId\":%d,\"clientId\":%d,%s}"
                        .formatted(
                                session.getString("key"),
                                session.getInt("syncId"),
                                session.getInt("clientId"),
                                members.apply(session))));
    }

    /** Times a request. A wrong response stops the virtual user and fails the run. */
    private static ChainBuilder timed(HttpRequestActionBuilder request) {
        return exec(request.check(responseTimeInMillis().saveAs("millis")))
                .exitHereIfFailed()
                .exec(session -> session.set(ELAPSED, session.getInt(ELAPSED) + session.getInt("millis")));
    }

    private static String event(int node, String type, String data) {
        return "\"rpc\":[{\"type\":\"event\",\"node\":%d,\"event\":\"%s\",\"data\":{%s}}]".formatted(node, type, data);
    }

    private static UidlResponse lastResponse(Session session) {
        return session.get(PAGE);
    }
}
