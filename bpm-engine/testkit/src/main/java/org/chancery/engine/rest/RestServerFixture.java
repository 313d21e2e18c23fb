package org.chancery.engine.rest;

import jakarta.servlet.Filter;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.apache.catalina.Context;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.Wrapper;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.descriptor.web.FilterDef;
import org.apache.tomcat.util.descriptor.web.FilterMap;
import org.chancery.engine.OrganisationFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.fixtures.TestActors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Operaton's REST API on a free port, with a client. A request header replaces authentication. */
public final class RestServerFixture implements AutoCloseable {

    public static final Actor WORKER = new Actor("p-worker", "it", Set.of(Role.CLERK), Set.of("it-worker"));
    static final Actor RIVAL = new Actor("p-rival", "it", Set.of(Role.CLERK), Set.of("it-worker"));

    /** A worker of another organisation. */
    private static final Actor TAX_WORKER = new Actor("p-tax-worker", "tax", Set.of(Role.CLERK), Set.of("tax-worker"));
    /** A member of the worker group of an organisation other than its own. */
    private static final Actor LENT = new Actor("p-lent", "tax", Set.of(Role.CLERK), Set.of("it-worker", "worker"));

    private static final Map<String, Actor> ACTORS = Map.ofEntries(
            Map.entry("founder", TestActors.FOUNDER),
            Map.entry("li", TestActors.AMR_LI),
            Map.entry("wang", TestActors.AMR_WANG),
            Map.entry("zhao", TestActors.TAX_ZHAO),
            Map.entry("admin", TestActors.ADMIN),
            Map.entry("analyst", TestActors.ANALYST),
            Map.entry("auditor", TestActors.AUDITOR),
            Map.entry("worker", WORKER),
            Map.entry("rival", RIVAL),
            Map.entry("almighty", OrganisationFixture.SUPERUSER),
            Map.entry("cashier", OrganisationFixture.CASHIER),
            Map.entry("tax-worker", TAX_WORKER),
            Map.entry("twin-worker", new Actor("p-twin", "twin", Set.of(Role.CLERK), Set.of("twin-worker"))),
            Map.entry("lent", LENT));

    private static final ObjectMapper JSON =
            JsonMapper.builderWithJackson2Defaults().build();

    private final HttpClient http = HttpClient.newHttpClient();
    private final Tomcat tomcat = new Tomcat();
    private final String base;

    public RestServerFixture(Servlet resources, Filter guard, ServletContextListener listener, Path directory)
            throws LifecycleException {
        tomcat.setBaseDir(directory.toString());
        tomcat.setPort(0);
        StandardContext context = (StandardContext) tomcat.addContext("", directory.toString());
        context.addApplicationLifecycleListener(listener);
        Wrapper servlet = Tomcat.addServlet(context, "rest", resources);
        servlet.setAsyncSupported(true);
        servlet.addMapping("/engine-rest/*");
        addFilter(context, "security", security());
        addFilter(context, "rest", guard);
        tomcat.getConnector();
        tomcat.start();
        base = "http://localhost:" + tomcat.getConnector().getLocalPort() + "/engine-rest";
    }

    private static void addFilter(Context context, String name, Filter filter) {
        FilterDef definition = new FilterDef();
        definition.setFilterName(name);
        definition.setFilter(filter);
        definition.setAsyncSupported("true");
        context.addFilterDef(definition);
        FilterMap mapping = new FilterMap();
        mapping.setFilterName(name);
        mapping.addURLPattern("/engine-rest/*");
        context.addFilterMap(mapping);
    }

    /** Replaces the console's security filter by setting the actor from a header. */
    private static Filter security() {
        return (request, response, chain) -> {
            Actor actor = ACTORS.get(((HttpServletRequest) request).getHeader("X-Test-User"));
            if (actor == null) {
                chain.doFilter(request, response);
                return;
            }
            ActorContext.runAs(actor, () -> {
                try {
                    chain.doFilter(request, response);
                } catch (IOException | ServletException e) {
                    throw new IllegalStateException(e);
                }
            });
        };
    }

    public HttpResponse<String> call(String user, String method, String path, String body)
            throws IOException, InterruptedException {
        return send(request(user, path)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString("GET".equals(method) ? "" : body)));
    }

    HttpRequest.Builder request(String user, String path) {
        return HttpRequest.newBuilder(URI.create(base + path))
                .header("X-Test-User", user)
                .header("Accept-Language", "en");
    }

    HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    static JsonNode json(HttpResponse<String> response) throws IOException {
        return JSON.readTree(response.body());
    }

    @Override
    public void close() throws LifecycleException {
        tomcat.stop();
        tomcat.destroy();
        http.close();
    }
}
