import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { once, useLoad } from "./load.ts";
import { beginSignIn, listProviders, type Provider } from "./oidc.ts";
import { Trouble } from "./ui.tsx";

/** Returns the providers at which a user can sign in; undefined until the gateway has responded or failed. */
export function useProviders(): readonly Provider[] | undefined {
  const { value, error } = useLoad(listProviders, once);
  return value ?? (error === "" ? undefined : []);
}

/** Begins a sign-in at a provider. */
export function ProviderButton({ issuer, label, small }: { issuer: string; label: string; small?: boolean }): JSX.Element {
  const [error, setError] = useState("");
  const begin = (): void => {
    setError("");
    beginSignIn(issuer).catch((e: Error) => setError(`The sign-in could not begin: ${e.message}`));
  };
  return (
    <>
      <button type="button" class={small ? "primary small" : "primary provider"} onClick={begin}>{label}</button>
      <Trouble text={error} />
    </>
  );
}

export function ProviderButtons({ providers }: { providers: readonly Provider[] }): JSX.Element {
  return <>{providers.map((p) => <ProviderButton key={p.issuer} issuer={p.issuer} label={`Sign in with ${p.name}`} />)}</>;
}
