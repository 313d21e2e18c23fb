/** The engine's shared JSON mapper. */
package org.chancery.engine.api.json;
