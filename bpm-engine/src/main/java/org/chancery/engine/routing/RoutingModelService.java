package org.chancery.engine.routing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.ModelService;

/** Serves the main shard's models. Other shards copy them under their own definition ids. */
public record RoutingModelService(DefaultShardRegistry shards) implements ModelService {

    @Override
    public List<Service> services() {
        return shards.main().models().services();
    }

    @Override
    public List<Version> versions() {
        return shards.main().models().versions();
    }

    @Override
    public List<Version> deploy(Actor actor, String name, Map<String, byte[]> resources) {
        return shards.main().models().deploy(actor, name, resources);
    }

    @Override
    public Optional<byte[]> findByHash(String sha256) {
        return shards.main().models().findByHash(sha256);
    }

    @Override
    public Optional<byte[]> findPublicByHash(String sha256) {
        return shards.main().models().findPublicByHash(sha256);
    }

    @Override
    public String diagram(String definitionId) {
        return shards.engineForId(definitionId).models().diagram(definitionId);
    }

    @Override
    public String form(String definitionId, String formKey) {
        return shards.engineForId(definitionId).models().form(definitionId, formKey);
    }

    @Override
    public Map<String, String> texts(String definitionId, String languageTag) {
        return shards.engineForId(definitionId).models().texts(definitionId, languageTag);
    }
}
