create role shop login password '<password-1>';
create table items(id int primary key, name text, stock int);
create table orders(id serial primary key, item int, at timestamptz default now());
create table regions(name text, rate numeric);
create table settings(k text, v int);
insert into items select g, 'item '||g, 100000 from generate_series(1,5) g;
insert into regions values ('north', 1.2);
insert into settings values ('rank_rounds', 100);
grant all on all tables in schema public to shop; grant all on all sequences in schema public to shop;
