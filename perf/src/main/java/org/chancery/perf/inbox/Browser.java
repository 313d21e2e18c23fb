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
 * What a browser sends to the console, as Gatling's steps; scripts and styles it has in its cache. Its page stays open
 * until it loads the next, so the node keeps that up to date; what would be pushed comes with the next answer.
 */
final class Browser {

    /** A session's attribute: how long the last load or act took, all its requests together, in milliseconds. */
    static final String TOOK = "took";

    private static final String PAGE = "page";
    private static final int BODY = 1;
    private static final int ATTEMPTS = 30;

    private Browser() {}

    /** A node checks few passwords at a time, and asks the others to try again. */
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
     * Loads an address of the inbox anew, which costs more than a click on a link to it.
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

    /** On something that came with the last answer. */
    static ChainBuilder click(String name, String id, BiConsumer<Shown, Session> check) {
        return act(name, session -> event(last(session).node("id", id), "click", ""), check);
    }

    /** Sends the form that came with the last answer, as it stands. */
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

    /** Again after a second where the console asks for that; the time is that of all attempts and waits. */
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

    /** A clerk who got a wrong answer goes home, and the run has failed. */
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
