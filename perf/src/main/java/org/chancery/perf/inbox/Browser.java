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
final class Browser {

    /** The session attribute with the total milliseconds of all requests of the last page load or action. */
    static final String TOOK = "took";

    private static final String PAGE = "page";
    private static final int BODY = 1;
    private static final int ATTEMPTS = 30;

    private Browser() {}

    /** Logs in with retries, because a node limits concurrent password checks. */
    static ChainBuilder logIn(Function<Session, String> user) {
        return exec(session -> session.set("user", user.apply(session)).set(TOOK, 0))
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
    static ChainBuilder load(String name, Function<Session, String> query, BiConsumer<Shown, Session> check) {
        Function<Session, String> navigation =
                session -> event(BODY, "ui-navigate", """
                "route":"inbox","query":"%s","appShellTitle":"","historyState":null,"trigger":""\
                """.formatted(query.apply(session)));
        return exec(
                leave(),
                exec(session -> session.set(TOOK, 0)),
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

    static ChainBuilder leave() {
        return doIf(session -> session.contains("ui"))
                .then(
                        exec(post("page left", session -> "\"rpc\":[],\"UNLOAD\":true")),
                        exec(session -> session.remove("ui")));
    }

    /** Clicks an element from the last response. */
    static ChainBuilder click(String name, String id, BiConsumer<Shown, Session> check) {
        return act(name, session -> event(last(session).node("id", id), "click", ""), check);
    }

    /** Submits the form from the last response, unchanged. */
    static ChainBuilder submit(String name, BiConsumer<Shown, Session> check) {
        String detail = """
                "event.detail.data":"{}","event.detail.problems":"[]","event.detail.attempt":"%s"\
                """;
        return act(
                name,
                session -> event(
                        last(session).node("tag", "chancery-form"), "form-submit", detail.formatted(UUID.randomUUID())),
                check);
    }

    /** Sends an event, retrying after a second if the console asks for it. The time includes all attempts and waits. */
    private static ChainBuilder act(String name, Function<Session, String> event, BiConsumer<Shown, Session> check) {
        BiPredicate<Shown, Session> again = (page, session) -> page.asksAgain() && session.getInt("attempt") < ATTEMPTS;
        ChainBuilder attempt = exec(
                exec(session -> session.set("attempt", session.getInt("attempt") + 1)),
                send(name, session -> session.getString("act"), (page, session) -> {
                    if (!again.test(page, session)) {
                        check.accept(page, session);
                    }
                }));
        return exec(
                exec(session -> session.set(TOOK, 0).set("attempt", 0).set("act", event.apply(session))),
                attempt,
                asLongAs(session -> again.test(last(session), session), false)
                        .on(pause(1), exec(session -> session.set(TOOK, session.getInt(TOOK) + 1_000)), attempt));
    }

    private static ChainBuilder send(String name, Function<Session, String> event, BiConsumer<Shown, Session> check) {
        HttpRequestActionBuilder request = post(name, event)
                .check(bodyString()
                        .transformWithSession((body, session) -> {
                            Shown page = new Shown(body);
                            check.accept(page, session);
                            return page;
                        })
                        .saveAs(PAGE));
        return timed(request)
                .exec(session -> session.set("syncId", last(session).number("syncId"))
                        .set("clientId", last(session).number("clientId")));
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
                .exec(session -> session.set(TOOK, session.getInt(TOOK) + session.getInt("millis")));
    }

    private static String event(int node, String type, String data) {
        return "\"rpc\":[{\"type\":\"event\",\"node\":%d,\"event\":\"%s\",\"data\":{%s}}]".formatted(node, type, data);
    }

    private static Shown last(Session session) {
        return session.get(PAGE);
    }
}
