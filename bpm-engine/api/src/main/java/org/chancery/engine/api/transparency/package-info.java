/** What anyone may learn about cases and services without signing in. */
package org.chancery.engine.api.transparency;
