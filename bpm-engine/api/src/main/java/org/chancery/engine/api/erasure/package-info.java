/** The erasure of personal data. */
package org.chancery.engine.api.erasure;
