/** Checks request signing against examples from OCP's documentation and from OceanBase's own OCP client. */
import { expect, it } from 'vitest';
import { buildStringToSign, signRequest, toCanonicalQuery } from '../../../../src/ocp/http/auth.ts';

const DOCUMENTATION_EXAMPLE = {
  method: 'GET',
  host: 'ocp.alibaba.net:8080',
  date: 'Tue, 17 Jan 2023 04:14:02 GMT',
  contentType: 'application/json;charset=utf-8',
  pathAndQuery: `/api/v2/compute/idcs?${toCanonicalQuery({ size: 100 })}`,
};
const CLIENT_EXAMPLE = {
  method: 'GET',
  host: 'ocp.example.test:8080',
  date: 'Tue, 17 Jan 2023 03:36:01 GMT',
  contentType: '',
  pathAndQuery: '/api/v2/tasks/instances/1000',
};

it("signs the examples from OCP's documentation and from its client", () => {
  expect(signRequest(DOCUMENTATION_EXAMPLE, '2fc0c299cc94c6be266f2ceece765d4d')).toBe(
    'TsQD6HDOuZuJ409m0wdnZPmijlc=',
  );
  expect(signRequest(CLIENT_EXAMPLE, 'SKEXAMPLE-secret-0001')).toBe('GWAMAKLxi7sa00hV6t3gfhe1qCw=');
});

it('builds the string to sign from seven fields, keeping empty ones and hashing the body with MD5', () => {
  const body = Buffer.from('{"name":"test01","description":"test","regionId":1}');
  expect(buildStringToSign({ ...CLIENT_EXAMPLE, method: 'POST', body })).toBe(
    `POST\n186974DB33A090A16D3E2CA35F547B56\n\n${CLIENT_EXAMPLE.date}\n${CLIENT_EXAMPLE.host}\n\n${CLIENT_EXAMPLE.pathAndQuery}`,
  );
});

it.each([
  [{}, ''],
  [{ b: 2, a: 1 }, 'a=1&b=2'],
  [{ name: "a b/c,d!'()*~-_." }, 'name=a%20b%2Fc%2Cd%21%27%28%29%2A~-_.'],
  [{ name: '支付' }, 'name=%E6%94%AF%E4%BB%98'],
])('encodes the query %j', (query, expected) => {
  expect(toCanonicalQuery(query)).toBe(expected);
});
